// The recipes of a file that is loaded into a form, if it is a table of results.
import type { LoadOptions, Schemas } from '@evidenced/client';
import { useState } from 'preact/hooks';
import { useProject } from '../../api/context';
import { ok } from '../../api/project-api';
import type { Encodings } from '../../components/import/use-encodings';
import { usePreview } from '../../components/recipes/use-preview';

export type ResultsTable = ReturnType<typeof useResultsTable>;

export function useResultsTable(stage: Schemas['StageView'], encodings: Encodings) {
  const { api } = useProject();
  const [file, setFile] = useState<File>();
  const [reading, setReading] = useState<LoadOptions>({});
  const [isOpened, setOpened] = useState(false);
  const preview = usePreview(
    file,
    (chosen, request, signal) =>
      encodings.send(chosen, async (encoding) => {
        const options = { ...reading, ...request, encoding, signal, patienceMs: 15_000 };
        return ok(await api.client.operations.previewExternalData(api.project, stage.id, chosen, options)).value;
      }),
    JSON.stringify([reading, encodings.of(file)]),
  );
  const { report, request } = preview;
  const hasCells = Boolean(report?.tables.length);
  const isShown = hasCells && (report!.isResults || isOpened || Boolean(request.recipes));
  return {
    preview,
    hasCells,
    isShown,
    /** For a table whose headings gave no result. */
    open: () => setOpened(true),
    asks: (id: string) => isShown && report!.questions.some((question) => question.id === id),
    choose(chosen?: File) {
      setFile(stage.formId ? chosen : undefined);
      setReading({});
      setOpened(false);
    },
    setOptions: ({ delimiter, sheet, headerRow, columns, targets, members }: LoadOptions) =>
      setReading({ delimiter, sheet, headerRow, columns, targets, members }),
    /** The options of a load, with what was said about its table. */
    added: (options: LoadOptions): LoadOptions =>
      isShown
        ? {
            ...options,
            recipes: request.recipes,
            answers: { ...options.answers, ...request.answers },
            answersInBody: true,
          }
        : options,
  };
}
