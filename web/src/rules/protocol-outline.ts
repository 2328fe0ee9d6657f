// The protocol as a document: its sections, its statements in words, and their gaps. Pure.
import type { Schemas } from '@evidenced/client';
import { analysesOf, meaningOf } from './outcome-meaning';
import {
  DECLARATION_FIELDS,
  elementFields,
  LOCATION_FIELDS,
  NO_AMENDMENTS,
  QUESTION,
  REGISTRATION_FIELDS,
  scopeFields,
  type TextField,
} from './protocol';
import { amendmentGaps } from './protocol-history';

type Stored = Schemas['ProtocolStatements'];

export const SECTIONS = {
  question: 'Question',
  criteria: 'Eligibility',
  outcomes: 'Outcomes',
  searches: 'Searches',
  methods: 'Methods and analyses',
  registration: 'Registration',
  declarations: 'Declarations',
  amendments: 'Amendments',
};
export type SectionId = keyof typeof SECTIONS;

/** Fields that are edited together. */
export type Statement = {
  label: string;
  /** As it follows "Edit" or "Add". */
  noun: string;
  fields: TextField[];
  /** Empty if nothing is stated. */
  text: string;
  /** What is still to be stated. A statement can have both a text and a gap. */
  gap?: string;
};

function statementOf(stored: Stored, field: TextField, isNeeded: boolean): Statement {
  const { name, label } = field;
  const text = String(stored[name as keyof Stored] ?? '').trim();
  const noun = `the ${label[0]!.toLowerCase()}${label.slice(1)}`;
  return { label, noun, fields: [field], text, gap: isNeeded && !text ? `Add ${noun}` : undefined };
}

const REVIEWS: Record<string, string> = {
  intervention: 'A review of the effects of an intervention',
  association: 'A review of an association with an exposure',
  singleGroup: 'A review of single groups',
  scoping: 'A scoping review of what has been studied',
};

export function scopeOf(stored: Stored): Statement {
  const { kind, subjects, subjectsName, proportionName } = stored;
  const review = kind === 'singleGroup' && proportionName ? `A review of ${proportionName}` : REVIEWS[kind ?? ''];
  const who = subjects === 'other' ? (subjectsName ?? 'other subjects') : subjects;
  const open = [!kind && 'the kind of question', !subjects && 'who was studied'].filter(Boolean);
  return {
    label: 'Kind of review',
    noun: 'the kind of review',
    fields: scopeFields(stored),
    text: who ? `${review ?? 'A review'} in ${who}` : (review ?? ''),
    gap: open.length > 0 ? `State ${open.join(' and ')}` : undefined,
  };
}

export const questionOf = (stored: Stored): Statement => statementOf(stored, QUESTION, true);

export const elementsOf = (stored: Stored): Statement[] =>
  elementFields(stored).map((field) => statementOf(stored, field, false));

export const declarationsOf = (stored: Stored): Statement[] =>
  DECLARATION_FIELDS.map((field) => statementOf(stored, field, true));

function registrationGap({ registry, registrationNumber, notRegistered }: Stored): string | undefined {
  if (notRegistered || (registry && registrationNumber)) return undefined;
  return `Add the ${registry ? 'number' : registrationNumber ? 'registry' : 'registration'}`;
}

export function registrationOf(stored: Stored): Statement[] {
  const { registry, registrationNumber, notRegistered, protocolLocation, noProtocol } = stored;
  const location = noProtocol ? 'No protocol was prepared.' : (protocolLocation ?? '');
  return [
    {
      label: 'Registered in',
      noun: 'the registration',
      fields: REGISTRATION_FIELDS,
      text: notRegistered ? 'The review is not registered.' : [registry, registrationNumber].filter(Boolean).join(', '),
      gap: registrationGap(stored),
    },
    {
      label: 'Full protocol',
      noun: 'where the protocol can be read',
      fields: LOCATION_FIELDS,
      text: location,
      gap: location ? undefined : 'Say where the protocol can be read',
    },
  ];
}

export const noAmendmentsOf = ({ noAmendments }: Stored): Statement => ({
  label: 'Amendments',
  noun: 'the statement that there were none',
  fields: [NO_AMENDMENTS],
  text: noAmendments ? 'The plan was not amended.' : '',
});

export function searchGap({ details: { searchedOn, strategy } }: Schemas['ProtocolSearch']): string | undefined {
  const open = [!searchedOn && 'date', !strategy && 'strategy'].filter(Boolean);
  return open.length > 0 ? `Add the ${open.join(' and ')}` : undefined;
}

type Sources = {
  protocol: Schemas['Protocol'];
  profiles: Pick<Schemas['ProfileView'], 'definition'>[];
  /** One without a `question` has no tables for outcomes. */
  forms: { form: string; question?: string; outcomes: { label: string; outcome: Schemas['ListedOutcome'] }[] }[];
  /** Absent for those who may not see results. They get no searches or amendments either. */
  analyses?: Schemas['AnalysisDefinition'][];
};

export type OutlineItem = { id: SectionId; gaps: number };

function outcomeGaps({ protocol, forms, analyses = [] }: Sources): number {
  const meanings = forms.flatMap(({ form, outcomes }) => {
    const own = analyses.filter(({ formId }) => formId === form);
    return outcomes.map(({ label, outcome }) => meaningOf(outcome, protocol.statements, analysesOf(label, own)));
  });
  if (meanings.length === 0) return protocol.statements.kind === 'scoping' ? 0 : 1;
  return meanings.filter(({ isConfirmed }) => !isConfirmed).length;
}

/** The sections that this reader gets, in order. A scoping review needs neither outcomes nor analyses. */
export function outlineOf(sources: Sources): OutlineItem[] {
  const { protocol, profiles, forms, analyses } = sources;
  const { statements, searches } = protocol;
  const isScoping = statements.kind === 'scoping';
  const gapsIn = (all: Statement[]) => all.filter(({ gap }) => gap).length;
  const gaps: Record<SectionId, number | undefined> = {
    question: gapsIn([scopeOf(statements), questionOf(statements)]),
    criteria: profiles.some(({ definition }) => !definition?.criteria?.trim()) ? 1 : 0,
    outcomes: isScoping && !forms.some(({ question }) => question) ? undefined : outcomeGaps(sources),
    searches: analyses && (searches.length === 0 ? 1 : searches.filter(searchGap).length),
    methods: !analyses || (isScoping && analyses.length === 0) ? undefined : 0,
    registration: gapsIn(registrationOf(statements)),
    declarations: gapsIn(declarationsOf(statements)),
    amendments: analyses && amendmentGaps(protocol),
  };
  return Object.entries(gaps).flatMap(([id, count]) =>
    count === undefined ? [] : { id: id as SectionId, gaps: count },
  );
}
