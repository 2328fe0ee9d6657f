// An outcome as its table shows it, however the form nests its questions. Pure.
import { foldName } from '../../../rules/folding';
import type { Row } from '../table/cells';
import { newInstanceId, type Answer, type Edit, type Node, type Path, type Question } from '../../../rules/tree';

/** `subgroup` is set for an arm's row that describes only some of its participants, such as the men. */
export type ResultRow = Row & { arm?: string; subgroup?: string };

export type TimePoint = {
  key: string;
  name: string;
  rows: ResultRow[];
  /** What removing it removes. */
  instances: Answer[];
  rename: (name: string) => Edit[];
  addRow?: () => Edit[];
};

export type Outcome = {
  key: string;
  name: string;
  /** What headings show, if it may have another name on the review's list. */
  title?: string;
  /** Its entry in the review's list of outcomes. */
  listed?: NonNullable<Question['options']>[number];
  instances: Answer[];
  /** Questions about the whole outcome. */
  fields: Node[];
  /** Questions that each row stores, and that are asked once because all rows have the same answer. */
  shared: Node[][];
  /** The lists of time points and rows, for their errors and differences. */
  lists: Node[];
  columns: Question[];
  times: TimePoint[];
  addTime?: (name: string) => Edit[];
  /** The subgroups that have a row for each arm. Unset if the form does not ask arms' rows for one. */
  subgroups?: string[];
};

/** Whether a question that the layout implies must be shown after all, for an error or a difference. */
export type NeedsAttention = (node: Node) => boolean;

export const measuring = (nodes: Node[], measure: Question['measures']): Node | undefined =>
  nodes.find(({ question }) => question.measures === measure);

export const nameOf = ({ value }: Answer): string => String(value) || 'Unnamed';

export const folded = foldName;

export const joined = (...names: (string | undefined)[]): string => names.filter(Boolean).join(', ');

export const newInstance = (
  unit: Question,
  above: Path,
  value: string,
  element = newInstanceId(),
): Answer & { path: Path } => ({
  question: unit.id,
  path: [...above, { question: unit.id, element }],
  value,
});
