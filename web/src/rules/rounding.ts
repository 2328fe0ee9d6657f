// Rounding for people to read, as in the daemon's base/rounding.h. `toFixed` alone gives 1.00 for 1.005.

const toTenDigits = (number: number) => Number(number.toPrecision(10));

/** Halves go away from zero. Never a negative zero. */
function round(number: number, decimals: number): number {
  const scale = 10 ** decimals;
  const size = Math.round(toTenDigits(toTenDigits(Math.abs(number)) * scale)) / scale;
  return Number.isFinite(size) ? Math.sign(number) * size || 0 : number;
}

export const fixed = (number: number, decimals: number): string => round(number, decimals).toFixed(decimals);

export const significant = (number: number, digits: number): number =>
  toTenDigits(round(number, digits - 1 - Math.floor(Math.log10(Math.abs(number) || 1))));
