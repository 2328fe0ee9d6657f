// Each list is in order of precedence: Edge also claims to be Chrome, and Chrome to be Safari.
const BROWSERS = { Edge: /Edg/, Opera: /OPR/, Firefox: /Firefox|FxiOS/, Chrome: /Chrome|CriOS/, Safari: /Safari/ };
const SYSTEMS = {
  Android: /Android/,
  iOS: /iPhone|iPad/,
  Windows: /Windows/,
  macOS: /Mac OS/,
  ChromeOS: /CrOS/,
  Linux: /Linux/,
};

const firstMatch = (patterns: Record<string, RegExp>): string | undefined =>
  Object.entries(patterns).find(([, pattern]) => pattern.test(navigator.userAgent))?.[0];

/** A label for the list of sessions, such as "Firefox on Linux". */
export const deviceLabel = (): string =>
  [firstMatch(BROWSERS) ?? 'A browser', firstMatch(SYSTEMS)].filter(Boolean).join(' on ');
