// The footnotes of a table, and which of them a cell refers to. Pure.

const MARK = String.raw`[*∗⁎]+|[†‡§¶‖∥#]+|\^[\p{L}\d]`;
const NOTE_START = new RegExp(String.raw`(?<=^|\n|[.;] )(?=(?:${MARK}))|(?<=\.)(?=\^\p{L})`, 'u');

/** The text of a page does not say that a letter is raised, but its place does. */
const withRaisedLetters = (text: string) =>
  text.replace(/(?<=[\d)\]])[a-h](?:,[a-h])*(?!\p{L})|(?<=^|\n|[.;] )[a-h](?= ?(?:[\p{Lu}\d]|n ?=))/gu, '^$&');

/** “^a,b” is two marks. */
export const marksIn = (text: string): string[] =>
  (text.replace(/\^\S+/g, (raised) => raised.replaceAll(',', '^')).match(new RegExp(MARK, 'gu')) ?? []).map((mark) =>
    mark.replace(/[∗⁎]/g, '*').replace(/^\^(?=[^\p{L}\d])/u, ''),
  );

/** The marks at the start of the text that follows a result's last number. */
export const marksAfter = (following: string): string =>
  /^%?[)\]]?(?: ?(?:[*∗⁎†‡§¶‖∥#]|\^\S+)|,?[a-h]\b)*/.exec(following)![0];

/** The first part is the table itself, and has no mark. */
export const notesIn = (table: string): { text: string; mark?: string }[] =>
  withRaisedLetters(table)
    .replace(/\^(?=[*∗⁎†‡§¶‖∥#])/g, '')
    .split(NOTE_START)
    .map((text, at) => ({ text, mark: at > 0 ? marksIn(text)[0] : undefined }));

/** The footnotes whose marks are in `texts`. */
export function notesFor(texts: string[], table: string): string[] {
  const marks = marksIn(withRaisedLetters(texts.join('\t')));
  return notesIn(table).flatMap(({ text, mark }) => (mark && marks.includes(mark) ? text : []));
}

const PEOPLE = '(?:patients?|participants?|subjects?|women|men|children|animals?|mice|rats?)';
const SAYS_SIZE = new RegExp(
  String.raw`(?<!\p{L})n ?[=\ufffd] ?\d|\b(?:available|missing|analy[sz]ed|assessed|measured|based on|data (?:for|from))\b[^.]*\d ${PEOPLE}\b|\d ${PEOPLE}\b[^.]*\b(?:missing|excluded)\b`,
  'iu',
);

/** The first sentence of a footnote, if it says how many participants its results have or lack. */
export function sizeNoteIn(note: string): string | undefined {
  const sentence = note.replace(new RegExp(`^(?:${MARK})`, 'u'), '').split(/\.(?:\s|$)|\t/, 1)[0]!;
  return SAYS_SIZE.test(sentence) ? sentence.trim() : undefined;
}
