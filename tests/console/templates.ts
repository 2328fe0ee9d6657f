// The form templates, from the files that the daemon serves.
import { SERVED } from '../../examples/review/templates.js';
import { templateOf, type Templates } from '../../web/src/rules/templates.js';

export { SERVED };

const asForm = ({ name, description, questions }: Templates['items'][number]) => ({
  name,
  description,
  definition: { name, capacity: { target: 2 }, questions },
});

export const TEMPLATES = SERVED.items.map(asForm);
export const OUTCOMES = asForm(templateOf(SERVED, 'outcomes'));
export const ANIMAL = asForm(templateOf(SERVED, 'animals'));
