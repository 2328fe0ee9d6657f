// Going from the outline to a place in the form.
import type { OutlineEntry } from './outline';
import { focusIn } from './table/focus';

const ANSWER_CONTROLS = ':is(input, select, textarea, button):enabled';

const elementAt = (key: string) =>
  document.querySelector<HTMLElement>(`[data-cell="${CSS.escape(key)}"], [data-answer="${CSS.escape(key)}"]`);

const numbersIn = (row: Element) => [...row.querySelectorAll<HTMLInputElement>('.number input')];

/** In its first empty row, or else the first of all. The table's own first control is its Remove button. */
function firstNumber(table: Element): HTMLElement | undefined {
  const numbers = [...table.querySelectorAll('tbody tr')].map(numbersIn);
  return (numbers.find((boxes) => boxes.length > 0 && boxes.every(({ value }) => !value)) ?? numbers.flat())[0];
}

function showAppraisal(question: Element, outcome: string, firstOpen?: string): void {
  const appraisal = question.querySelector('.appraisal');
  appraisal?.querySelector<HTMLElement>(`[data-outcome="${CSS.escape(outcome)}"]`)?.click();
  // After its domains have been rendered.
  requestAnimationFrame(() => {
    appraisal?.scrollIntoView({ block: 'start' });
    const domains = appraisal?.querySelector(`[aria-label="${CSS.escape(`${outcome}: risk of bias`)}"] .domain`);
    focusIn((firstOpen && elementAt(firstOpen)) || domains, ANSWER_CONTROLS);
  });
}

/** Scrolls to the entry, and puts the focus on the first thing that it lacks. */
export function jumpTo({ key, outcome, firstOpen, isAppraisal }: OutlineEntry): void {
  const question = elementAt(key);
  if (!question) return;
  if (isAppraisal) return showAppraisal(question, outcome!, firstOpen);
  const table = outcome && question.querySelector<HTMLElement>(`.outcome[aria-label="${CSS.escape(outcome)}"]`);
  const target = (firstOpen && elementAt(firstOpen)) || (table && firstNumber(table)) || table || question;
  const { previousElementSibling: before } = question.closest('.domain') ?? question;
  const heading = before?.matches('.section') && before;
  (table || heading || question).scrollIntoView({ block: 'start' });
  if (!focusIn(target, ANSWER_CONTROLS)) question.focus({ preventScroll: true });
}
