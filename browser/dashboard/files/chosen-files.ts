// Collects selected or dropped files together with their relative paths.

export type ChosenFile = {
  readonly file: File;
  /** The NFC-normalized path relative to the destination, such as `results/보고서.txt`. */
  readonly path: string;
};

export type Chosen = {
  readonly files: readonly ChosenFile[];
  /** Empty directories, which are created too. Null if the browser does not report them. */
  readonly emptyFolders: readonly string[] | null;
  /** Whether the file limit was exceeded. Nothing is uploaded in that case. */
  readonly tooMany: boolean;
};

/** Each file costs one or two requests. Larger sets should be uploaded as an archive. */
export const maxFiles = 5000;

export function chosenFiles(files: readonly File[]): Chosen {
  const placed = files.map((file) => ({file, path: (file.webkitRelativePath || file.name).normalize('NFC')}));
  return {files: placed, emptyFolders: [], tooMany: files.length > maxFiles};
}

/** Opens the directory picker. Browsers omit empty subdirectories here. */
export function chooseFolder(chosen: (files: Chosen) => void): void {
  const input = document.createElement('input');
  input.type = 'file';
  input.webkitdirectory = true;
  input.addEventListener('change', () => chosen({...chosenFiles([...(input.files ?? [])]), emptyFolders: null}));
  input.click();
}

/** This must be called during the drop event, because the data is inaccessible afterwards. */
export async function droppedFiles(data: DataTransfer): Promise<Chosen> {
  const entries = [...data.items].map((item) => item.webkitGetAsEntry()).filter((entry) => entry !== null);
  const files: ChosenFile[] = [];
  const emptyFolders: string[] = [];
  const visit = async (entry: FileSystemEntry): Promise<void> => {
    if (files.length > maxFiles) return;
    const path = entry.fullPath.replace(/^\//, '').normalize('NFC');
    if (isFile(entry)) {
      files.push({file: await fileOf(entry), path});
      return;
    }
    if (!isFolder(entry)) return;
    const inside = await entriesIn(entry);
    if (inside.length === 0) emptyFolders.push(path);
    for (const one of inside) await visit(one);
  };
  for (const entry of entries) await visit(entry);
  return {files, emptyFolders, tooMany: files.length > maxFiles};
}

function isFile(entry: FileSystemEntry): entry is FileSystemFileEntry {
  return entry.isFile;
}

function isFolder(entry: FileSystemEntry): entry is FileSystemDirectoryEntry {
  return entry.isDirectory;
}

function fileOf(entry: FileSystemFileEntry): Promise<File> {
  return new Promise((resolve, reject) => entry.file(resolve, reject));
}

/** The browser returns entries in batches, and an empty batch marks the end. */
async function entriesIn(folder: FileSystemDirectoryEntry): Promise<readonly FileSystemEntry[]> {
  const reader = folder.createReader();
  const entries: FileSystemEntry[] = [];
  for (;;) {
    const more = await new Promise<FileSystemEntry[]>((resolve, reject) => reader.readEntries(resolve, reject));
    if (more.length === 0) return entries;
    entries.push(...more);
    if (entries.length > maxFiles) return entries;
  }
}
