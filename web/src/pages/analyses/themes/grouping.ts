// Edits of a grouping into themes. Pure. They keep the assignments of statements that the page does not show.
import type { Schemas } from '@evidenced/client';

export type Grouping = Schemas['ThemeGrouping'];
export type Theme = Schemas['Theme'];
export type Statement = Schemas['ThemeStatement'];

const nameKey = (name: string) => name.trim().normalize().toLowerCase();

export const themeNamed = ({ themes }: Grouping, name: string): Theme | undefined =>
  themes.find((theme) => nameKey(theme.name) === nameKey(name));

/** Replaces the theme with that id, or adds it. */
export function withTheme(grouping: Grouping, theme: Theme): Grouping {
  const isNew = !grouping.themes.some(({ id }) => id === theme.id);
  const themes = isNew
    ? [...grouping.themes, theme]
    : grouping.themes.map((old) => (old.id === theme.id ? theme : old));
  return { ...grouping, themes };
}

/** A statement that was only in this theme waits to be grouped again. It is not set aside. */
export function withoutTheme(grouping: Grouping, id: string): Grouping {
  const statements = grouping.statements
    .filter(({ themeIds }) => themeIds.length !== 1 || themeIds[0] !== id)
    .map((each) => ({ ...each, themeIds: each.themeIds.filter((other) => other !== id) }));
  return { ...grouping, themes: grouping.themes.filter((theme) => theme.id !== id), statements };
}

export function movedUp(grouping: Grouping, id: string): Grouping {
  const themes = [...grouping.themes];
  const at = themes.findIndex((theme) => theme.id === id);
  if (at > 0) themes.splice(at - 1, 0, ...themes.splice(at, 1));
  return { ...grouping, themes };
}

/** Stores these statements as they are given. A corrected one replaces its earlier words. */
export function withStatements(grouping: Grouping, statements: Statement[]): Grouping {
  const replaced = new Set(statements.flatMap(({ id, beforeCorrection }) => [id, beforeCorrection?.id]));
  const stored = statements.map(({ id, answerId, themeIds, example }) => ({
    id,
    answerId,
    themeIds: [...new Set(themeIds)],
    ...(example && themeIds.length > 0 && { example }),
  }));
  return { ...grouping, statements: [...grouping.statements.filter(({ id }) => !replaced.has(id)), ...stored] };
}

/** Into the theme of that name, which is made with `newId` if there is none. */
export function putIn(grouping: Grouping, statements: Statement[], name: string, keepsThemes: boolean, newId: string) {
  const theme = themeNamed(grouping, name) ?? { id: newId, name: name.trim() };
  const moved = statements.map((each) => ({ ...each, themeIds: [...(keepsThemes ? each.themeIds : []), theme.id] }));
  return withStatements(withTheme(grouping, theme), moved);
}

export const setAside = (grouping: Grouping, statements: Statement[]): Grouping =>
  withStatements(
    grouping,
    statements.map((each) => ({ ...each, themeIds: [] })),
  );

export const matches = ({ text, study, quotes }: Statement, filter: string): boolean =>
  [text, study.label, ...quotes.map((quote) => quote.text)].some((each) => nameKey(each).includes(nameKey(filter)));
