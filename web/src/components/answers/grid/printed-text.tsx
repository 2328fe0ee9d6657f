// A cell's text as the paper prints it.

/** For an accessible name. An unknown sign is a box, as in the questions about it. */
export const spoken = (text: string): string => text.replaceAll('\ufffd', '□').replaceAll('^', ' ');

export function PrintedText({ text }: { text: string }) {
  const parts = text.split(/\^([-−–\ufffd]?[\p{L}\d]+(?:,[\p{L}\d]+)*)/u).map(spoken);
  return <>{parts.map((part, at) => (at % 2 ? <sup>{part}</sup> : part))}</>;
}
