// The n that a count and its percentage imply. Pure.

/** A doubt that names the n for which `count` is the percentage in its cell, as in “5 (20)” or “20% (5)”. */
export function impliedSize(cell: string, count: number): string | undefined {
  const numbers = cell.replace(/(?<=\d)[, ](?=\d{3}\b)/g, '').match(/\d+(?:[.,·]\d+)?/g) ?? [];
  const printed = numbers[Number(numbers[0]) === count ? 1 : 0]?.replace(/[,·]/, '.');
  const percent = Number(printed);
  if (!/[([]/.test(cell) || !printed || percent === 0 || count === 0) return undefined;
  const rounding = 10 ** -(printed.split('.')[1]?.length ?? 0) / 2;
  const least = Math.max(count, Math.ceil((100 * count) / (percent + rounding)));
  const most = Math.floor((100 * count) / (percent - rounding));
  const size = least < most ? `${least} to ${most}` : String(Math.round((100 * count) / percent));
  return `${count} is ${printed}% of ${size}. Check that this result gets that n.`;
}
