// A bundle of its own, for the few PDFs that need it: East Asian character maps and two symbol fonts.

export async function readData(filename: string): Promise<Uint8Array> {
  const name = filename.replace(/\.\w+$/, '');
  // esbuild includes every file that fits these patterns.
  const file = filename.endsWith('.bcmap')
    ? import(`../../../../node_modules/pdfjs-dist/cmaps/${name}.bcmap`)
    : import(`../../../../node_modules/pdfjs-dist/standard_fonts/${name}.pfb`);
  // In base64, because importing an array would define a getter for each of its bytes.
  const bytes = atob(((await file) as { default: string }).default);
  return Uint8Array.from(bytes, (byte) => byte.charCodeAt(0));
}
