// What a kind of synthesis without pooling gives to the Analyses page.
import type { Schemas } from '@evidenced/client';
import type { ComponentType } from 'preact';

export type Synthesis = Schemas['Synthesis'];
export type Definition = Schemas['SynthesisDefinition'];

/** `save` rejects if the server refuses, and otherwise opens the result. */
export type EditorProps = { stored?: Definition; save: (definition: Definition) => Promise<void>; cancel: () => void };

/** `update` replaces the version that `result` shows. */
export type ViewProps = { result: Schemas['SynthesisResult']; update: (definition: Definition) => Promise<unknown> };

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
