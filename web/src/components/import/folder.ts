// The files of a folder that the user chose or dropped.

/** `path` leaves out the name of the chosen folder. */
export type FolderFile = { path: string; file: File };

const isHidden = (path: string) => /(^|\/)(\.|__MACOSX\/|thumbs\.db$|desktop\.ini$)/i.test(path);
const visible = (files: FolderFile[]) => files.filter(({ path }) => !isHidden(path));

export const chosenFiles = (files: Iterable<File>): FolderFile[] =>
  visible([...files].map((file) => ({ file, path: file.webkitRelativePath.replace(/^[^/]*\//, '') || file.name })));

async function* walk(entry: FileSystemEntry): AsyncGenerator<FolderFile> {
  if (entry.isFile) {
    const file = await new Promise<File>((resolve, reject) => (entry as FileSystemFileEntry).file(resolve, reject));
    yield { file, path: entry.fullPath.slice(1) };
    return;
  }
  const reader = (entry as FileSystemDirectoryEntry).createReader();
  // A reader returns about 100 entries at a time.
  const read = () => new Promise<FileSystemEntry[]>((resolve, reject) => reader.readEntries(resolve, reject));
  for (let entries = await read(); entries.length > 0; entries = await read())
    for (const child of entries) yield* walk(child);
}

/** Must be called during the drop event. */
export async function droppedFiles({ items }: DataTransfer): Promise<FolderFile[]> {
  const entries = [...items].flatMap((item) => item.webkitGetAsEntry() ?? []);
  const files: FolderFile[] = [];
  for (const entry of entries)
    for await (const { file, path } of walk(entry))
      files.push({ file, path: entries.length === 1 ? path.replace(/^[^/]*\//, '') : path });
  return visible(files);
}
