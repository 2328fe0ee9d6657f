// GRADE's domains as the dialog offers them, and the certainty that a judgement gives.
import type { Schemas } from '@evidenced/client';

export type Judgement = Schemas['GradeJudgement'];
export type Step = Schemas['GradeStep'];
export type Domain = { id: Step['domain']; title: string; help: string; most: number; raises?: boolean };

const DOMAINS: Domain[] = [
  {
    id: 'riskOfBias',
    title: 'Risk of bias',
    help: 'Could flaws in the studies that carry the weight have moved this result?',
    most: 2,
  },
  {
    id: 'inconsistency',
    title: 'Inconsistency',
    help: 'Do the studies disagree enough to change a decision, with nothing to explain it?',
    most: 2,
  },
  {
    id: 'indirectness',
    title: 'Indirectness',
    help: 'Did they study other people, treatments or measurements than your question is about?',
    most: 2,
  },
  {
    id: 'imprecision',
    title: 'Imprecision',
    help: 'Would you conclude something else at one end of the interval than at the other?',
    most: 3,
  },
  {
    id: 'publicationBias',
    title: 'Publication bias',
    help: 'Are results likely to be missing because of what they showed?',
    most: 2,
  },
  {
    id: 'largeEffect',
    title: 'Large effect',
    help: 'Is the effect too large for confounding to account for it?',
    most: 2,
    raises: true,
  },
  {
    id: 'doseResponse',
    title: 'Dose response',
    help: 'Does the effect grow with the dose or exposure?',
    most: 1,
    raises: true,
  },
  {
    id: 'opposingConfounding',
    title: 'Opposing confounding',
    help: 'Would the confounding that remains have worked against this result?',
    most: 1,
    raises: true,
  },
];

export const DESIGNS: [Judgement['design'], string][] = [
  ['randomised', 'Randomised trials: start high'],
  ['nonRandomised', 'Other designs: start low'],
  ['robinsI', 'Other designs, judged with ROBINS-I: start high'],
];

export const SIZES: [Schemas['EffectSize'], string][] = [
  ['trivial', 'Trivial'],
  ['small', 'Small'],
  ['moderate', 'Moderate'],
  ['large', 'Large'],
];

const LEVELS: [Schemas['GradeCertainty'], string][] = [
  ['veryLow', 'Very low'],
  ['low', 'Low'],
  ['moderate', 'Moderate'],
  ['high', 'High'],
];

const underRobinsI = (domain: Domain): Domain =>
  domain.id === 'riskOfBias'
    ? { ...domain, help: `${domain.help} A critical risk can take three levels.`, most: 3 }
    : domain;

export const domainsFor = (design?: Judgement['design']): Domain[] =>
  DOMAINS.filter(({ raises }) => !raises || (design && design !== 'randomised')).map((domain) =>
    design === 'robinsI' ? underRobinsI(domain) : domain,
  );

export const stepLabel = ({ raises }: Domain, levels: number): string =>
  levels === 0 ? (raises ? 'No' : 'No concern') : `${raises ? 'Up' : 'Down'} ${levels}`;

/** Undefined until the design and every domain that lowers the certainty are judged. */
export function certaintyOf({ design, steps = [] }: Partial<Judgement>): (typeof LEVELS)[number] | undefined {
  let level = design === 'nonRandomised' ? 1 : 3;
  for (const { id, raises, most } of domainsFor(design)) {
    const levels = steps.find(({ domain }) => domain === id)?.levels;
    if (levels === undefined ? !raises : levels > most) return undefined;
    level += (raises ? 1 : -1) * (levels ?? 0);
  }
  return design && LEVELS[Math.min(Math.max(level, 0), 3)];
}

/** The daemon's sentence for this certainty and size. Where the size makes no difference, it has one for all. */
export function suggestionOf(
  { suggestions, sizedSuggestions = [] }: Schemas['GradeRowView'],
  certainty?: Schemas['GradeCertainty'],
  size?: Judgement['size'],
): Schemas['GradeSuggestion'] | undefined {
  const sized = sizedSuggestions.find((each) => each.certainty === certainty && each.size === size);
  return sized ?? suggestions.find((each) => each.certainty === certainty);
}

/** Such as "Down for risk of bias and imprecision". */
export function stepsText({ steps }: Judgement): string[] {
  const moved = DOMAINS.filter(({ id }) => steps.some(({ domain, levels }) => domain === id && levels > 0));
  return [false, true].flatMap((isUp) => {
    const titles = moved.filter(({ raises = false }) => raises === isUp).map(({ title }) => title.toLowerCase());
    return titles.length > 0 ? `${isUp ? 'Up' : 'Down'} for ${new Intl.ListFormat('en-GB').format(titles)}` : [];
  });
}
