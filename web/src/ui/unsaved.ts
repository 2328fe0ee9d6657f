// Which input would be lost if a dialog or a page were left. Text that was typed into any field counts, until
// `markSaved` or until the field is emptied. The markup names the exceptions:
//   data-unguarded  the text in it is stored as it is typed, is not worth a question, or is covered by its
//                   `data-unsaved`. A dialog that opens inside it is guarded again
//   data-unsaved    it holds unsaved work that its owner keeps track of, such as a corrected grid
type TextField = HTMLInputElement | HTMLTextAreaElement;

const TEXT_FIELD = 'textarea, input:not([type=checkbox], [type=radio], [type=file], [type=search], [type=password])';

const typedInto = new WeakSet<EventTarget>();
addEventListener('input', ({ target }) => target && typedInto.add(target), true);

const fieldsOf = (scope: Element) => [...scope.querySelectorAll<TextField>(TEXT_FIELD)];

const isGuarded = (field: TextField) => !field.closest('[data-unguarded], dialog')?.hasAttribute('data-unguarded');

/** A field is disabled while its form is being sent, and the outbox then has its text. */
const isUnsaved = (field: TextField): boolean =>
  typedInto.has(field) && field.value.trim() !== '' && field.matches(':enabled') && isGuarded(field);

export const hasUnsavedInput = (scope: Element = document.body): boolean =>
  scope.matches('[data-unsaved]') || scope.querySelector('[data-unsaved]') !== null || fieldsOf(scope).some(isUnsaved);

export const unsavedTexts = (): string[] =>
  fieldsOf(document.body)
    .filter(isUnsaved)
    .map(({ value }) => value);

export const markSaved = (form: Element): void => fieldsOf(form).forEach((field) => typedInto.delete(field));

/** The event that a `data-unsaved` element gets, so that it can forget the copy that it keeps for a reload. */
export const DISCARDED = 'discarded';

/** The user has agreed to leave the page without its unsaved input. */
export const discardUnsaved = (): void =>
  document.querySelectorAll('[data-unsaved]').forEach((element) => element.dispatchEvent(new Event(DISCARDED)));
