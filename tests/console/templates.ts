// The form templates, from the file that the daemon serves.
import data from '../../src/commands/project/templates.json';
import { templateOf, type Templates } from '../../web/src/rules/templates.js';

export const SERVED = data as Templates;

const asForm = ({ name, description, questions }: Templates['items'][number]) => ({
  name,
  description,
  definition: { name, capacity: { target: 2 }, questions },
});

export const TEMPLATES = SERVED.items.map(asForm);
export const OUTCOMES = asForm(templateOf(SERVED, 'outcomes'));
export const ANIMAL = asForm(templateOf(SERVED, 'animals'));
