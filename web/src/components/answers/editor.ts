// What the components of a form share.
import type { ComponentChildren } from 'preact';
import type { Additions } from '../../rules/additions';
import { keyOf, placeOf, type Node, type Question } from '../../rules/tree';
import type { LiveForm } from './use-form';

/** What reconciliation adds to a form. */
export type Comparison = {
  /** The reviewers' answers at one node, or their instances in several lists. `compact` shows differences only. */
  show: (nodes: Node[], compact?: boolean) => ComponentChildren;
  /** Whether the node still needs a choice. */
  isOpen: (node: Node) => boolean;
  /** How many differences are left at the nodes. */
  countOpen: (nodes: Node[]) => number;
};

export type Editor = {
  form: LiveForm;
  /** Answers are shown as text. */
  readOnly?: boolean;
  comparison?: Comparison;
  /** Only these parts of the form are shown. */
  only?: Additions;
  /** The question that says how to fill numbers from the PDF. */
  explainsFilling?: Question;
  /** The failure of the last Save or Complete. */
  refusal?: unknown;
  /** By the node's key. */
  errorsAt: (key: string) => string[];
  warningAt: (key: string) => string | undefined;
};

export type NodeProps = { node: Node; editor: Editor };

export const needsAttention = ({ comparison, errorsAt }: Editor, node: Node): boolean =>
  comparison?.isOpen(node) || errorsAt(keyOf(placeOf(node))).length > 0;
