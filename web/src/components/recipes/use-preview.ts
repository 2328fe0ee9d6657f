// Reads a file again after each choice, which changes nothing on the server.
import type { Recipe } from '@evidenced/client';
import { useLayoutEffect, useMemo, useRef, useState } from 'preact/hooks';
import { problemOf } from '../../api/failure';
import { useLoad } from '../../ui/hooks';
import { carriedOver, lostSkips } from './carry-over';
import { answered, NO_CHOICES, requestOf, settle, withRecipes, type Choices, type Request } from './choices';
import { recipeProblem } from './problem';
import type { Answers, Report } from './report';
import { resultsOf } from './results';
import { storeChoices, storedChoices } from './stored-choices';

type Read<R> = (file: File, request: Request, signal: AbortSignal) => Promise<R>;
export type Preview<R extends Report = Report> = ReturnType<typeof usePreview<R>>;

/** `earlier` is what Undo goes back to. `carried` says whether the choices for the last file fit this one. */
type State = { file?: File; choices: Choices; earlier: Choices[]; carried?: boolean; lost?: string[] };
type Reading<R> = { file: File; answers: Answers; report: R };

const hasChoices = ({ recipes, answers, confirmed }: Choices) =>
  Boolean(recipes) || Object.keys({ ...answers, ...confirmed }).length > 0;

/** `setting` stands for whatever else `read` depends on. */
export function usePreview<R extends Report>(file: File | undefined, read: Read<R>, setting = '') {
  const [state, setState] = useState<State>({ choices: NO_CHOICES, earlier: [] });
  // A new file is first read without choices, to see whether they fit it.
  const choices = state.file === file ? state.choices : NO_CHOICES;
  const request = requestOf(choices);
  const key = JSON.stringify([request, setting]);
  const ofFile = useMemo(
    () => ({ controller: new AbortController(), running: Promise.resolve<unknown>(null) }),
    [file],
  );
  useLayoutEffect(() => () => ofFile.controller.abort(), [ofFile]);
  const loading = useLoad(
    async (signal) => {
      // The server would finish a superseded reading all the same, so only the latest choices wait for their turn.
      await ofFile.running;
      if (!file || signal.aborted) return undefined;
      const outcome = read(file, request, ofFile.controller.signal).then(
        (report) => ({ report, error: undefined }),
        (error: unknown) => ({ report: undefined, error }),
      );
      ofFile.running = outcome;
      return { file, key, answers: request.answers, ...(await outcome) };
    },
    [file, key],
  );
  const loaded = loading.value && loading.value.file === file ? loading.value : undefined;
  const isAnswered = loaded?.key === key;

  // A choice that makes the file unreadable must not take away the means to correct it.
  const latest = useRef<Reading<R> | undefined>(undefined);
  const before = latest.current;
  if (loaded?.report) latest.current = { ...loaded, report: loaded.report };
  const reading = latest.current?.file === file ? latest.current : undefined;
  const report = state.file === file ? reading?.report : undefined;
  const settled = useMemo(
    () => (report && isAnswered && loaded.report ? settle(choices, report) : choices),
    [choices, loaded, isAnswered, report],
  );

  useLayoutEffect(() => {
    if (!reading) return;
    if (state.file === file) {
      if (settled !== choices) setState((now) => (now.choices === choices ? { ...now, choices: settled } : now));
      return;
    }
    const stored = state.file ? undefined : storedChoices(reading.file);
    if (stored) return setState({ file, choices: stored, earlier: [], carried: true });
    const kept =
      before && hasChoices(state.choices) && carriedOver(state.choices, before.report.tables, reading.report.tables);
    const carried = hasChoices(state.choices) ? Boolean(kept) : undefined;
    const lost = kept ? lostSkips(state.choices, before.report.tables, reading.report.tables) : [];
    setState({ file, choices: kept || NO_CHOICES, earlier: [], carried, lost });
  }, [reading?.report, settled]);

  useLayoutEffect(() => {
    if (state.file) storeChoices(state.file, state.choices);
  }, [state.choices]);

  const change = (edit: (choices: Choices) => Choices) =>
    setState((now) => ({ ...now, choices: edit(now.choices), earlier: [...now.earlier, now.choices] }));
  const error = isAnswered ? loaded.error : undefined;
  const recipes = choices.recipes ?? report?.recipes ?? [];
  const problem = recipeProblem(problemOf(loaded?.error, 'Malformed'), recipes);

  return {
    /** The last that could be read, which may be of earlier choices. */
    report,
    results: useMemo(() => (report ? resultsOf(report, reading!.answers) : []), [report]),
    choices,
    request,
    recipes,
    /** `report` is of this file and these choices. Nothing else may be imported. */
    isCurrent: Boolean(report) && isAnswered && !error && settled === choices,
    /** `report` rests on an answer that no longer holds, so it lacks a doubt that the next will have. */
    isOutdated: Object.keys(reading?.answers ?? {}).some((id) => !(id in request.answers)),
    isReading: !isAnswered,
    /** What an incomplete recipe lacks, until the next preview arrives. */
    problem,
    error: problem ? undefined : error,
    carried: state.file === file ? state.carried : undefined,
    /** The rows that were left out of the last file, and have no equal in this one. */
    lost: state.lost ?? [],
    reload: loading.reload,
    change,
    answer: (answers: Answers) => change((now) => answered(now, answers)),
    /** `also` is part of the same step. */
    setRecipes: (edit: (recipes: Recipe[]) => Recipe[], also = (edited: Choices) => edited) =>
      change((now) => also(withRecipes(now, edit(now.recipes ?? recipes), report!, reading!.answers))),
    restart: (given = NO_CHOICES) =>
      setState((now) => ({ file: now.file, choices: given, earlier: [...now.earlier, now.choices] })),
    undo:
      state.earlier.length > 0
        ? () =>
            setState((now) => ({
              ...now,
              choices: now.earlier.at(-1) ?? now.choices,
              earlier: now.earlier.slice(0, -1),
            }))
        : undefined,
  };
}
