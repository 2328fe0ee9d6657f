// The question about files that are not UTF-8.
import type { Schemas } from '@evidenced/client';

export type Sample = Schemas['EncodingSample'];

/** The encodings that fit all the files, each with the lines of all. Of those that read the same, only the first. */
export function commonSamples(files: Sample[][]): Sample[] {
  const common = (files[0] ?? []).flatMap((sample) => {
    const each = files.map((samples) => samples.find(({ name }) => name === sample.name));
    return each.includes(undefined) ? [] : { ...sample, lines: [...new Set(each.flatMap((own) => own!.lines))] };
  });
  const textOf = ({ lines }: Sample) => lines.join('\n');
  return common.filter((sample, at) => common.findIndex((other) => textOf(other) === textOf(sample)) === at);
}

/** The words of a line, with those marked that an encoding can change. */
export const markedWords = (line: string): { text: string; isMarked: boolean }[] =>
  line
    .split(/([A-Za-z]*(?:[^ -~…][A-Za-z]*)+)/u)
    .map((text, at) => ({ text, isMarked: at % 2 === 1 }))
    .filter(({ text }) => text);
