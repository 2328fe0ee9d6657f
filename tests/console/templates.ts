// The form templates, from the files that the daemon serves.
import { SERVED } from '../../examples/review/templates.js';
import { templateOf, type Templates } from '../../web/src/rules/templates.js';

/** The test files of a process share these, so none may change them. */
function frozen<T>(value: T): T {
  if (typeof value === 'object' && value !== null) Object.values(Object.freeze(value)).forEach(frozen);
  return value;
}

frozen(SERVED);
export { SERVED };

const asForm = ({ name, description, questions }: Templates['items'][number]) => ({
  name,
  description,
  definition: { name, capacity: { target: 2 }, questions },
});

export const TEMPLATES = frozen(SERVED.items.map(asForm));
export const OUTCOMES = frozen(asForm(templateOf(SERVED, 'outcomes')));
export const ANIMAL = frozen(asForm(templateOf(SERVED, 'animals')));
