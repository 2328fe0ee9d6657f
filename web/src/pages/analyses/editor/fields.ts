// What the sections of the editor share.
import type { Schemas } from '@evidenced/client';
import { sameName } from '../../../rules/analysis';
import { type Definition } from '../definition';

export type FieldsProps = {
  definition: Definition;
  survey: Schemas['AnalysisProposals'];
  onChange: (change: Partial<Definition>) => void;
};

export const formOf = ({ survey, definition }: FieldsProps) => survey.forms.find(({ id }) => id === definition.formId);

export const chosenOutcomes = (props: FieldsProps, names = props.definition.outcomes) =>
  formOf(props)?.outcomes.filter((outcome) => names.some((name) => sameName(name, outcome.name))) ?? [];

export const optionsOf = (items: { id: string; name: string }[]) =>
  items.map(({ id, name }): [string, string] => [id, name]);
