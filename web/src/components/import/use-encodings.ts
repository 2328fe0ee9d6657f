// The encodings of the chosen files that are not UTF-8: which the server has asked about, and what the person said.
import { useRef } from 'preact/hooks';
import { problemOf } from '../../api/failure';
import { commonSamples, type Sample } from '../../rules/encodings';
import { useRedraw } from '../../ui/hooks';

type Asked = { file: File; message: string; samples: Sample[]; chosen?: Sample };
export type Encodings = ReturnType<typeof useEncodings>;

const keyOf = ({ name, size, lastModified }: File) => `${name} ${size} ${lastModified}`;

const askingError = (error: unknown) => problemOf(error, 'ValidationFailed')?.errors.find(({ encodings }) => encodings);

/** The question is shown in place of such an error. */
export const asksForEncoding = (error: unknown): boolean => Boolean(askingError(error));

export function useEncodings() {
  // No state, because the files are sent again at once after a choice, before the next render.
  const files = useRef(new Map<string, Asked>()).current;
  const redraw = useRedraw();
  const of = (file?: File) => file && files.get(keyOf(file))?.chosen?.name;
  const open = [...files.values()].filter(({ chosen }) => !chosen);
  const samplesOf = (asked: Asked[]) => commonSamples(asked.map(({ samples }) => samples));
  // Files that have no encoding in common are asked about in turn.
  const asked = samplesOf(open).length > 0 ? open : open.slice(0, 1);
  return {
    of,
    asked,
    samples: samplesOf(asked),
    answered: [...files.values()].filter(({ chosen }) => chosen),
    /** Sends a file with its encoding. A refusal is thrown on, also one that opens the question. */
    async send<T>(file: File, send: (encoding: string | undefined) => Promise<T>): Promise<T> {
      try {
        return await send(of(file));
      } catch (error) {
        const asking = askingError(error);
        if (asking) files.set(keyOf(file), { file, message: asking.message, samples: asking.encodings! });
        redraw();
        throw error;
      }
    },
    choose(sample: Sample) {
      for (const each of asked) each.chosen = sample;
      redraw();
    },
    askAgain() {
      for (const each of files.values()) each.chosen = undefined;
      redraw();
    },
    forget() {
      files.clear();
      redraw();
    },
  };
}
