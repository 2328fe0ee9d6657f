// How reading numbers ends early: with a question, after which it starts again, or with a refusal.

export type Doubt = {
  id: string;
  text: string;
  choices: { id: string; label: string }[];
  /** The reply also holds for later selections in this paper. */
  isRemembered?: boolean;
};

/** The user's replies, by the doubt's id. */
export type Replies = (id: string) => string | undefined;

/** Its message is for the user. */
export class Refusal extends Error {}

export class OpenDoubt extends Error {
  constructor(readonly doubt: Doubt) {
    super(doubt.text);
  }
}

/** Returns the id of the user's choice, or throws an OpenDoubt. */
export function ask(replies: Replies, doubt: Doubt): string {
  const reply = replies(doubt.id);
  if (!doubt.choices.some(({ id }) => id === reply)) throw new OpenDoubt(doubt);
  return reply!;
}

export const choicesOf = (labels: Record<string, string>): Doubt['choices'] =>
  Object.entries(labels).map(([id, label]) => ({ id, label }));

const MAX_QUOTED = 60;

export function quoted(text: string, limit = MAX_QUOTED): string {
  const line = text.replace(/\s+/g, ' ').trim();
  return `“${line.length > limit ? `${line.slice(0, limit)}…` : line}”`;
}
