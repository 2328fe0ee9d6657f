// The rows of a loaded workbook. Pure.

/** The server adds this for each sheet on which the numbers start again, so that a number names one row. */
const SHEET_ROWS = 10_000_000;

export const rowName = (row: number): string =>
  row > SHEET_ROWS ? `Row ${row % SHEET_ROWS} of a later sheet` : `Row ${row}`;
