// What the components of a form share.
import type { ComponentChildren } from 'preact';
import type { Node } from './tree';
import type { LiveForm } from './use-form';

export type Editor = {
  form: LiveForm;
  /** Shown between a question's label and its control. */
  compare: (node: Node) => ComponentChildren;
  /** By the node's key. */
  errorsAt: (key: string) => string[];
  warningAt: (key: string) => string | undefined;
};

export type NodeProps = { node: Node; editor: Editor };
