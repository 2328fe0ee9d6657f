// The protocol's texts: their fields, and edits that outlast a colleague's save. Pure.
import type { Schemas } from '@evidenced/client';
import { count } from './format';

export type Values = Record<string, string | boolean | null | undefined>;

export type TextField = {
  name: string;
  label: string;
  hint?: string;
  kind: 'line' | 'text' | 'strategy' | 'date' | 'flag' | 'choice';
  /** As the server counts them, in UTF-8. */
  maxBytes?: number;
  options?: Record<string, string>;
  /** Otherwise it is always asked. */
  isAsked?: (values: Values) => boolean;
};

/** The fields that were typed in, each with the stored value that its author saw. */
export type Edits = Record<string, { seen: string | boolean; value: string | boolean }>;

const LINE = { kind: 'line', maxBytes: 400 } as const;
const STATEMENT = { kind: 'text', maxBytes: 8000 } as const;

export const QUESTION_KINDS = {
  intervention: 'The effects of an intervention',
  association: 'An association with an exposure',
  singleGroup: 'A prevalence, or other single groups',
  scoping: 'What has been studied (scoping or mapping)',
};

export const SUBJECTS = {
  people: 'People',
  animals: 'Animals',
  other: 'Other, such as eyes, lesions, cells or plots of land',
};

/** What the statements `intervention` and `comparator` are called. */
const ELEMENTS: Record<string, [string, string]> = {
  intervention: ['Intervention', 'Comparator'],
  association: ['Exposure', 'Reference'],
  singleGroup: ['Condition', 'Context'],
  scoping: ['Concept', 'Context'],
};

/** Once stated, a choice can be changed but not withdrawn. */
const choice = (stored: Values, name: string, label: string, options: Record<string, string>): TextField => ({
  kind: 'choice',
  name,
  label,
  options: stored[name] ? options : { '': 'Not stated', ...options },
});

const SUBJECTS_NAME: TextField = {
  kind: 'line',
  maxBytes: 40,
  name: 'subjectsName',
  label: 'What the numbers count',
  hint: 'A plural, as in “12 studies with 840 aneurysms”.',
  isAsked: ({ subjects }) => subjects === 'other',
};

const PROPORTION_NAME: TextField = {
  kind: 'line',
  maxBytes: 40,
  name: 'proportionName',
  label: 'What the proportions are',
  hint: 'As in “the pooled prevalence was 8%”.',
  isAsked: ({ kind }) => kind === 'singleGroup',
};

export const scopeFields = (stored: Values): TextField[] => [
  {
    ...choice(stored, 'kind', 'Kind of question', QUESTION_KINDS),
    hint: 'It chooses the words of plots and the paper.',
  },
  PROPORTION_NAME,
  choice(stored, 'subjects', 'Who was studied', SUBJECTS),
  SUBJECTS_NAME,
];

export const QUESTION: TextField = { ...STATEMENT, name: 'question', label: 'Review question' };

export function elementFields(stored: Values): TextField[] {
  const [first, second] = ELEMENTS[String(stored.kind)] ?? ['Intervention or exposure', 'Comparator'];
  return [
    { ...STATEMENT, name: 'population', label: 'Population' },
    { ...STATEMENT, name: 'intervention', label: first },
    { ...STATEMENT, name: 'comparator', label: second },
  ];
}

export const REGISTRATION_FIELDS: TextField[] = [
  { ...LINE, name: 'registry', label: 'Registry', hint: 'For example, PROSPERO or OSF.' },
  { ...LINE, name: 'registrationNumber', label: 'Registration number' },
  { kind: 'flag', name: 'notRegistered', label: 'The review is not registered' },
];

export const LOCATION_FIELDS: TextField[] = [
  {
    ...STATEMENT,
    name: 'protocolLocation',
    label: 'Where the protocol can be read',
    hint: 'A citation or an address.',
  },
  { kind: 'flag', name: 'noProtocol', label: 'No protocol was prepared' },
];

export const DECLARATION_FIELDS: TextField[] = [
  {
    ...STATEMENT,
    name: 'authorContact',
    label: 'Contact with study authors',
    hint: 'Whether and how you asked for data.',
  },
  { ...STATEMENT, name: 'funding', label: 'Funding', hint: 'Who supported the review, and their role in it.' },
  { ...STATEMENT, name: 'interests', label: 'Competing interests' },
  {
    ...STATEMENT,
    name: 'aiUse',
    label: 'Use of AI',
    hint: 'Which tools and versions you used, for what, and how you checked them. If you used none, say so.',
  },
  {
    ...STATEMENT,
    name: 'dataAvailability',
    label: 'Availability of data',
    hint: 'Which forms, data and code are public, and where.',
  },
];

export const SEARCH_FIELDS: TextField[] = [
  { ...LINE, name: 'platform', label: 'Platform', hint: 'For example, Ovid.' },
  { kind: 'date', name: 'searchedOn', label: 'Date of the search' },
  {
    kind: 'strategy',
    maxBytes: 100_000,
    name: 'strategy',
    label: 'Search strategy',
    hint: 'Paste it as it was run, with its filters and limits.',
  },
];

export const SOURCE_TYPES = {
  database: 'Database',
  register: 'Register',
  website: 'Website',
  organisation: 'Organisation',
  citationSearch: 'Citation search',
};

export const STATED_SEARCH_FIELDS: TextField[] = [
  { ...LINE, name: 'source', label: 'Source name' },
  { kind: 'choice', name: 'sourceType', label: 'Source type', options: SOURCE_TYPES },
  ...SEARCH_FIELDS,
];

/** The request for the values of SEARCH_FIELDS or STATED_SEARCH_FIELDS. */
export const searchRequest = ({ source, sourceType, ...details }: Values) =>
  ({ source, sourceType, details }) as Omit<Schemas['DescribeSearchRequest'], 'baseVersion'>;

export const NO_AMENDMENTS: TextField = {
  kind: 'flag',
  name: 'noAmendments',
  label: 'The plan was not amended, here or elsewhere',
};

export const REASON: TextField = { kind: 'text', maxBytes: 2000, name: 'reason', label: 'Reason' };

/** An absent value is an empty text. So is a flag that is off. */
export const storedValue = (stored: Values, name: string): string | boolean => stored[name] || '';

export const withEdit = (edits: Edits, stored: Values, name: string, value: string | boolean): Edits => ({
  ...edits,
  [name]: { seen: edits[name]?.seen ?? storedValue(stored, name), value: value || '' },
});

/** The edits of these fields that change something. A field that was only opened follows the stored value. */
export const typedIn = (edits: Edits, fields: TextField[]): Edits =>
  Object.fromEntries(
    Object.entries(edits).filter(
      ([name, { seen, value }]) => seen !== value && fields.some((field) => field.name === name),
    ),
  );

export const without = (edits: Edits, names: string[]): Edits =>
  Object.fromEntries(Object.entries(edits).filter(([name]) => !names.includes(name)));

/** Has somebody else saved another value since this field was typed in? */
export function isContested(edits: Edits, stored: Values, name: string): boolean {
  const edit = edits[name];
  const current = storedValue(stored, name);
  return edit !== undefined && current !== edit.seen && current !== edit.value;
}

/** What to send: the stored values with the edits, and without empty ones. */
export function edited(stored: Values, edits: Edits): Values {
  const typed = Object.entries(edits).map(([name, { value }]) => [name, value] as const);
  return Object.fromEntries(Object.entries({ ...stored, ...Object.fromEntries(typed) }).filter(([, value]) => value));
}

/** A sentence about the first text that is too long, if one is. */
export function lengthProblem(fields: TextField[], values: Values): string | undefined {
  const bytesOf = ({ name }: TextField) => new TextEncoder().encode(String(values[name] ?? '')).length;
  const long = fields.find((field) => bytesOf(field) > (field.maxBytes ?? Infinity));
  return (
    long &&
    `“${long.label}” is too long: it has ${count(bytesOf(long), 'byte')}, and the limit is ${count(long.maxBytes!, 'byte')}.`
  );
}

/** A calendar date, which has no time zone. */
export const dayText = (date: string): string =>
  new Date(date).toLocaleDateString('en-GB', { dateStyle: 'long', timeZone: 'UTC' });
