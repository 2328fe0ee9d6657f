// Which findings are problems, and how the Checks page arranges them. Pure.
import type { Schemas } from '@evidenced/client';
import { areaOf, type Finding } from './finding-kinds';
import { count } from './format';
import { groupBy } from './tree';

export type Backlog = { problems: Finding[]; ofWork: Finding[] };

/** The open findings, split as the overview splits them for its to-do list. */
export function backlogOf(findings: Finding[], { findingsOfWork = [] }: Schemas['Overview']): Backlog {
  const open = findings.filter(({ accepted }) => !accepted);
  return {
    problems: open.filter(({ kind }) => !findingsOfWork.includes(kind)),
    ofWork: open.filter(({ kind }) => findingsOfWork.includes(kind)),
  };
}

export type BacklogSize = Record<keyof Backlog, number>;

export const sizeOfBacklog = ({ problems, ofWork }: Backlog): BacklogSize => ({
  problems: problems.length,
  ofWork: ofWork.length,
});

/** From a complete overview alone. Undefined if it may not have run the checks, as it does not early in a review. */
export function countedBacklog({ steps, todo, findingsOfWork }: Schemas['Overview']): BacklogSize | undefined {
  const step = steps.find(({ kind }) => kind === 'checks');
  const { forYou = 0, forOthers = 0 } = step?.waiting.find(({ kind }) => kind === 'findings') ?? {};
  const open = forYou + forOthers;
  if (open === 0 && step?.state !== 'done') return undefined;
  // An archived project has no to-do list.
  const problems = findingsOfWork ? (todo.find(({ kind }) => kind === 'findings')?.count ?? 0) : open;
  return { problems, ofWork: open - problems };
}

export function backlogHeadline({ problems, ofWork }: BacklogSize): string {
  if (problems > 0) return `${count(problems, 'problem')} to fix before you submit`;
  return ofWork > 0 ? 'No problem to fix so far' : 'The checks found no problems';
}

export const backlogText = (size: BacklogSize): string =>
  `${backlogHeadline(size)}.${size.ofWork > 0 ? ' Some work is unfinished.' : ''}`;

/** Unfinished work that the to-do list only counts. The Checks page says which answers or ratings it means. */
export const isSecondLook = ({ kind }: Finding): boolean =>
  ['unfinishedCorrection', 'goldOutdated', 'goldQueried', 'outdatedRating'].includes(kind);

export const isAboutNumber = ({ kind }: Finding): boolean => ['likelySlip', 'notInQuote'].includes(kind);

/** Only a confirmation settles an outdated rating. */
export const isAcceptable = ({ kind }: Finding): boolean => kind !== 'outdatedRating';

export const factOf = ({ fact, detail, effect }: Finding): string => fact ?? detail ?? effect;

/** Grouping these names once settles the finding in every analysis. */
const UNGROUPED = ['unsortedArm', 'unsortedOutcome'];

/** `analysisCount`: it stands for the same finding in that many analyses, and leads to the first. */
export type FoldedFinding = Finding & { analysisCount?: number };

/** One row for the studies whose names several analyses wait for. */
export function withoutRepeats(findings: Finding[]): FoldedFinding[] {
  const keyOf = ({ id, cause = '', accepted, studyCount, studies }: Finding) =>
    UNGROUPED.includes(cause) && !accepted ? [cause, studyCount, ...studies.map(({ id }) => id)].join() : id;
  return [...groupBy(findings, keyOf).values()].map(([first, ...others]) =>
    others.length === 0 ? first! : { ...first!, subject: undefined, analysisCount: others.length + 1 },
  );
}

export const SECTIONS = ['Studies', 'Analyses', 'Review'] as const;

/** What findings are listed under. `namesStudies`: its heading names all their studies, so the rows need not. */
export type Subject = {
  section: (typeof SECTIONS)[number];
  id: string;
  name: string;
  note?: string;
  path?: string;
  namesStudies?: boolean;
};

const MOST_IN_HEADING = 2;

function subjectOf(finding: Finding): Subject {
  const { kind, subject, analysisId, formId, studies, studyCount } = finding;
  if (subject) {
    // A synthesis has no form, and a row of findings no analysis.
    const path = analysisId ? `${formId ? 'analyses' : 'syntheses'}/${analysisId}` : 'findings';
    return { section: 'Analyses', id: analysisId ?? subject, name: subject, path };
  }
  const area = areaOf(finding);
  const [first, ...others] = studies;
  if (area || !first || (studyCount > MOST_IN_HEADING && kind !== 'sameRegistration')) {
    const name = area ?? 'Several studies';
    return { section: 'Review', id: name, name };
  }
  return {
    section: 'Studies',
    id: studies.map(({ id }) => id).join(),
    name: first.label,
    note: others.length > 0 ? `and ${others.map(({ label }) => label).join(', ')}` : undefined,
    path: `studies/${first.id}`,
    namesStudies: true,
  };
}

export type Listed = Subject & { findings: FoldedFinding[] };

/** By section. Within one, the subject with the gravest finding comes first, as the daemon lists those first. */
export function bySubject(findings: Finding[]): Listed[] {
  const subjects = [...groupBy(withoutRepeats(findings), (finding) => subjectOf(finding).id).values()].map((own) => ({
    ...subjectOf(own[0]!),
    findings: own,
  }));
  return SECTIONS.flatMap((name) => subjects.filter(({ section }) => section === name));
}
