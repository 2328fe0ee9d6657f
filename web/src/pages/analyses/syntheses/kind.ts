// What a kind of synthesis without pooling gives to the Analyses page.
import type { Schemas } from '@evidenced/client';
import type { ComponentType } from 'preact';

export type Synthesis = Schemas['Synthesis'];
export type Definition = Schemas['SynthesisDefinition'];

/** `save` rejects if the server refuses, and otherwise opens the result. */
export type EditorProps = { stored?: Definition; save: (definition: Definition) => Promise<void>; cancel: () => void };

export type UpdateOptions = { baseVersion?: number; textReread?: boolean };

export type ViewProps = {
  result: Schemas['SynthesisResult'];
  /** By default it replaces the version that `result` shows. */
  update: (definition: Definition, options?: UpdateOptions) => Promise<unknown>;
  remove: () => Promise<void>;
};

export type Kind = {
  member: Exclude<keyof Definition, 'name'>;
  /** Beside its name in the list. */
  label: string;
  /** The button that starts one, and the title of its editor. */
  action: string;
  hint: string;
  Editor: ComponentType<EditorProps>;
  View: ComponentType<ViewProps>;
};
