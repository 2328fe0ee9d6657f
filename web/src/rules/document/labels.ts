// What the words beside a single number say that it is.
import { changeSignOf, measureBefore, namesOtherMeasure } from './estimates';
import type { TypedNumber } from './typed-numbers';
import { loneNumberOf, measureNamed, type Count, type Result, type Size, type Statistic } from './values';

export type Label = {
  name: string;
  /** The numbers of a result that it can be. An old and a new one correspond by their position. */
  read: (result: Result) => (number | undefined)[];
  /** It identifies a result that the document cites elsewhere. */
  needsNoAnchor?: boolean;
  isSigned?: boolean;
  /** It is never 0, so a value that rounds to 0 is given as a bound. */
  isPositive?: boolean;
};

/** A noun after the number, with up to three adjectives between them. */
const counting = (nouns: string) =>
  new RegExp(
    String.raw`^ (?:(?!(?:of|in|and|or|to|with|were|was|for|from|per|the|across|among|between|at|on|by|more|fewer|other)\b)[a-z-]+,? ){0,3}?(?:${nouns})\b`,
    'i',
  );

const STUDY_NOUNS = 'stud(?:y|ies)|trials?|RCTs?|cohorts?|experiments?';
const STUDIES = counting(STUDY_NOUNS);
const PEOPLE = counting(
  'participants|patients|people|persons|individuals|subjects|adults|adolescents|children|infants|women|men|residents|students|animals',
);
const EVENTS = counting('events|deaths|cases');
const IS = String.raw`(?:[ -](?:statistic|value))?\)?(?: ?[=:,] ?| (?:was|is|of) | )$`;
const STATISTICS: [Statistic, string, RegExp][] = [
  ['i2', 'I²', new RegExp(String.raw`\bI(?: ?\^?[²2]|-squared?)${IS}`)],
  ['tau2', 'τ²', new RegExp(String.raw`(?:τ|\btau)(?: ?\^?[²2]|-squared?)${IS}`, 'i')],
  ['p', 'P', new RegExp(String.raw`\bp${IS}`, 'i')],
];
const MEASURE = new RegExp(
  String.raw`\b(?:RR|OR|HR|IRR|RD|[SW]?MD|[gdr]|ratio|relative risk|difference|proportion|prevalence|estimate)${IS.slice(0, -1)}-?$`,
);
const THRESHOLD = /^ ?%? or (?:more|less|higher|lower|greater|above|below)/;

const members =
  (...names: (Size | Statistic)[]) =>
  (result: Result) =>
    names.map((name) => (result[name] === undefined ? undefined : Number(result[name])));

function estimateLabel(number: TypedNumber): Label | undefined {
  const sign = changeSignOf(number);
  const change = ({ measure, estimate }: Result) =>
    measureNamed(measure)?.isRatio ? [sign * 100 * (Number(estimate) - 1)] : [];
  if (sign) return { name: sign < 0 ? '% lower' : '% higher', read: change, needsNoAnchor: true };
  if (!MEASURE.test(number.before) || number.decimals === 0 || number.digits < 2) return undefined;
  const factor = /^ ?%/.test(number.after) ? 100 : 1;
  const read = (result: Result) => (namesOtherMeasure(number, result) ? [] : [factor * Number(result.estimate)]);
  return { name: 'Estimate', read, needsNoAnchor: measureBefore(number) !== undefined, isSigned: true };
}

export function labelOf(number: TypedNumber): Label | undefined {
  const { before, after, size, decimals } = number;
  if (THRESHOLD.test(after)) return undefined;
  for (const [member, name, pattern] of STATISTICS)
    if (pattern.test(before)) return { name, read: members(member), isPositive: member === 'p' };
  const isCount = decimals === 0 && !/^ ?%/.test(after);
  if (!isCount) return estimateLabel(number);
  const people = { name: 'Participants', read: members('participants', 'allParticipants') };
  const studies = { name: 'Studies', read: members('studies', 'allStudies') };
  if (PEOPLE.test(after)) return { ...people, needsNoAnchor: size >= 100 };
  if (STUDIES.test(after) || /\b(?:k|studies|trials) ?= ?$/i.test(before)) return studies;
  if (EVENTS.test(after)) return { name: 'Events', read: members('events', 'allEvents') };
  return /\b(?:n|participants) ?= ?$/i.test(before) ? people : undefined;
}

/** The words that name each test, by its `measure`. */
const TESTS = Object.entries({
  egger: /\bEgger/,
  peters: /\bPeters/,
  pustejovskyRodgers: /\b(?:Egger|Pustejovsky)/,
  begg: /\bBegg/,
  subgroups: /subgroup differences?|between (?:the )?subgroups|test (?:for|of) interaction/i,
  moderators: /test of (?:the )?moderators?/i,
});

/** The label of a named test's p value, or of a risk beside an estimate. */
export function loneLabelOf(number: TypedNumber, isAnchored: boolean): Label | undefined {
  const readOf = (measures: string[]) => (result: Result) =>
    measures.includes(result.measure) ? [loneNumberOf(result)] : [];
  if (isAnchored && /^ per 1/.test(number.after)) return { name: 'Risk', read: readOf(['comparator']) };
  if (labelOf(number)?.name !== 'P') return undefined;
  const words = number.before.slice(number.sentence.start - number.start);
  const last = Math.max(0, ...TESTS.map(([, pattern]) => words.search(pattern)));
  const named = TESTS.filter(([, pattern]) => words.search(pattern) === last).map(([measure]) => measure);
  return named.length > 0 ? { name: 'P', read: readOf(named), isPositive: true } : undefined;
}

// The PRISMA flow.

const NOUNS: Record<string, string> = {
  records: 'records?|citations?|references?|titles?|abstracts?|hits|articles?|papers?|publications?',
  duplicates: 'duplicates?',
  reports: 'reports?|articles?|papers?|publications?|full[ -]texts?',
  studies: STUDY_NOUNS,
};
const NOUN_PATTERNS = Object.entries(NOUNS).map(([unit, nouns]) => ({
  unit,
  follows: counting(nouns),
  heads: new RegExp(String.raw`\b(?:${nouns})\b[a-z -]{0,50}\(n ?= ?$`, 'i'),
}));

const INCLUDED = /includ|eligible|\bmet\b|fulfil|\bkept\b|retain/i;
const EXCLUDED = /exclu|ineligible/i;
/** The word that tells a count from others of the same size. A count without one is too rarely cited to be sought. */
const VERBS: Record<string, RegExp> = {
  database_results: /identif|found|return|yield|retriev|search/i,
  register_results: /regist/i,
  duplicates: /duplicate/i,
  records_screened: /screen/i,
  records_excluded: EXCLUDED,
  dbr_sought_reports: /sought/i,
  dbr_notretrieved_reports: /not (?:be )?(?:retriev|obtain)/i,
  dbr_assessed: /assess|\bread\b|full[ -]text/i,
  dbr_excluded: EXCLUDED,
  previous_studies: /previous version/i,
  new_studies: /\bnew\b/i,
  total_studies: INCLUDED,
  total_reports: INCLUDED,
  total_studies_ma: /in (?:the |a |our )?(?:meta-analys[ie]s|quantitative synthesis)(?! of| for)/i,
  awaiting_classification: /awaiting/i,
  ongoing_studies: /ongoing/i,
};
export const OTHER_REVIEW =
  /(?:previous|earlier|prior|another|recent|older)[a-z -]{0,20}(?:review|meta-analys)|et al|colleagues/i;
/** As in "Seven studies included women". */
const INCLUDES_SOMETHING = /^[a-z -]{0,30}(?:studies|trials|RCTs) includ(?:ed|e) (?!in\b)[a-z]/i;

export const isSought = ({ id }: Count): boolean => id in VERBS;

/** Of the counts that have her number, those that her words can mean. */
export function countsMeant<Item extends { latest: Count }>(
  number: TypedNumber,
  same: Item[],
  sentence: string,
): Item[] {
  const { before, after, size, decimals } = number;
  const units = NOUN_PATTERNS.filter(({ follows, heads }) => follows.test(after) || heads.test(before));
  const named = same.filter(({ latest }) => isSought(latest) && units.some(({ unit }) => unit === latest.unit));
  if (decimals > 0 || named.length === 0) return [];
  const CLAUSE_END = /[,;.]| and | but | of which /;
  const clause = `${before.split(CLAUSE_END).at(-1)} ${after.split(CLAUSE_END)[0]}`;
  const says = (text: string) => (item: Item) => {
    const verb = VERBS[item.latest.id]!;
    const isDenied = verb !== EXCLUDED && item.latest.unit !== 'duplicates' && EXCLUDED.test(text);
    return verb.test(text) && !isDenied && !(verb === INCLUDED && INCLUDES_SOMETHING.test(after));
  };
  if (OTHER_REVIEW.test(sentence)) return [];
  const inClause = named.filter(says(clause));
  if (inClause.length > 0 || EXCLUDED.test(clause)) return inClause;
  // A small number is too easily a count by chance.
  const inSentence = size >= 10 ? named.filter(says(sentence)) : [];
  return inSentence.length > 0 ? inSentence : named.filter(({ latest }) => size >= 100 && latest.unit !== 'studies');
}
