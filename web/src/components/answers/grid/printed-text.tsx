// A cell's text as the paper prints it.

/** For an accessible name. An unknown sign is a box, as in the questions about it. */
export const spoken = (text: string): string => text.replaceAll('\ufffd', '□').replaceAll('^', ' ');

/** A line must not end between a minus and its number. */
const unbroken = (text: string) => text.replaceAll(/(?<=^|[\s([])([-−–]) (?=\d)/g, '$1\u00a0');

export function PrintedText({ text }: { text: string }) {
  const parts = text.split(/\^([-−–\ufffd]?[\p{L}\d]+(?:,[\p{L}\d]+)*)/u).map((part) => unbroken(spoken(part)));
  return <>{parts.map((part, at) => (at % 2 ? <sup>{part}</sup> : part))}</>;
}
