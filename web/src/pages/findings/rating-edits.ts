// A judgement as named parts, so that an edit of one part outlasts a colleague's save of another. Pure.
import type { Values } from '../../rules/protocol';
import { DESIGNS, domainsFor, SIZES, stepLabel, type Judgement, type Step } from './domains';

const DOMAINS = domainsFor('nonRandomised');

/** The levels and their reason are one part, because neither makes sense with another person's other half. */
export const stepValue = ({ levels, reason }: Partial<Step>): string => `${levels ?? ''}:${reason ?? ''}`;

export function partsOf({ design, size, statement, steps = [] }: Partial<Judgement> = {}): Values {
  return { design, size, statement, ...Object.fromEntries(steps.map((step) => [step.domain, stepValue(step)])) };
}

export function judgementOf(parts: Values): Partial<Judgement> {
  const steps = DOMAINS.filter(({ id }) => parts[id]).map(({ id }) => {
    const [levels, ...reason] = String(parts[id]).split(':');
    return { domain: id, ...(levels && { levels: Number(levels) }), reason: reason.join(':') || undefined } as Step;
  });
  return { design: parts['design'], size: parts['size'], statement: parts['statement'], steps } as Partial<Judgement>;
}

/** What a judgement says in one part: "Down 1: Not blinded". */
export function partText({ design, size, statement, steps = [] }: Partial<Judgement> = {}, part: string): string {
  const domain = DOMAINS.find(({ id }) => id === part);
  const step = steps.find((each) => each.domain === part);
  if (domain && step) return [stepLabel(domain, step.levels), step.reason].filter(Boolean).join(': ');
  if (domain) return '(nothing)';
  if (part === 'size') return SIZES.find(([id]) => id === size)?.[1] ?? '(nothing)';
  return (part === 'design' ? DESIGNS.find(([id]) => id === design)?.[1] : statement) ?? '(nothing)';
}

export const unsentName = (table: string, row: string): string => `rating edits ${table} ${row}`;
