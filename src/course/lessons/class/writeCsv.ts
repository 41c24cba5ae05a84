/** Spreadsheets read a cell with such a beginning as a formula. */
const FORMULA = /^(\s*[=+\-@＝＋－＠]|[\t\r\n])/;
/** Words beside which they still read digits as a number, a date or a time. */
const UNITS = /jan|feb|mar|apr|may|jun|jul|aug|sep|oct|nov|dec|[ap]m|e|[년월일시분초]/gi;

function isConverted(text: string): boolean {
  if (FORMULA.test(text) || /^\s*(true|false|#\S+)\s*$/i.test(text)) return true;
  return /\d/.test(text) && !/\p{L}/u.test(text.replace(UNITS, ''));
}

function cell(value: string | number): string {
  if (typeof value === 'number') return String(value);
  const text = isConverted(value) ? `'${value}` : value;
  return /[",;\t\r\n]/.test(text) ? `"${text.replaceAll('"', '""')}"` : text;
}

/** Returns a CSV file for Excel: a byte order mark, CRLF, and an apostrophe before text that it would convert. */
export function writeCsv(rows: readonly (readonly (string | number)[])[]): string {
  return `\uFEFF${rows.map((row) => `${row.map(cell).join(',')}\r\n`).join('')}`;
}
