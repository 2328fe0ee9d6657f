// What the components of a comparison share.
import type { LiveForm } from '../../components/answers/use-form';
import type { Action } from '../../ui/hooks';
import type { ComparedArms } from './compared-arms';
import type { Difference } from './difference-list';
import type { Differences } from './differences';
import type { Resolution, Row } from '../../rules/resolution';

export type Reconciling = {
  form: LiveForm;
  differences: Differences;
  arms: ComparedArms;
  list: Difference[];
  action: Action;
  /** Takes a reviewer's answers. Returns what reverts that. */
  pick: (rows: Row[], candidate: string) => () => void;
  /** Returns what puts the choices in these rows back as they are now. */
  checkpoint: (rows: Row[]) => () => void;
  /** Makes each first group the same instance as its second, under the second's name. */
  pair: (...pairs: [Row[], Row[]][]) => Promise<void>;
  /** Lists the instances of a suggested pairing one by one. */
  declinePairing: (difference: Difference) => void;
  /** Changes the pairs, and reads the comparison again. */
  realign: (change: (resolution: Resolution) => Resolution) => Promise<void>;
};
