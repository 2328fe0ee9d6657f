// What the components of a comparison share.
import type { LiveForm } from '../../components/answers/use-form';
import type { Action } from '../../ui/hooks';
import type { Differences } from './differences';
import type { Resolution, Row } from '../../rules/resolution';

export type Reconciling = {
  form: LiveForm;
  differences: Differences;
  action: Action;
  /** Pairs of instances that their numbers suggest. */
  suggested: [Row, Row][];
  /** The row needs a choice. */
  isOpen: (row: Row) => boolean;
  /** The reviewers differ, or the reconciler has overruled them. */
  isDisputed: (row: Row) => boolean;
  pick: (rows: Row[], candidate: string) => void;
  /** The keys of the study's final answers, if it has any yet. */
  finalKeys: () => Promise<Set<string>>;
  /** Changes the pairs, and reads the comparison again. */
  realign: (change: (resolution: Resolution) => Resolution) => Promise<void>;
};
