import type { UploadNote } from '../../term/gradebook/gradebook.ts';
import type { Author } from './authors.ts';
import type { Upload } from './layout.ts';

/** An upload with all that the download and `--times` say about it. */
export interface Found extends Pick<UploadNote, 'key' | 'uploader' | 'problem'> {
  readonly upload: Upload;
  readonly author: Author;
  /** Of its files. */
  readonly hash: string;
  readonly files: readonly { readonly path: string; readonly hash: string }[];
  readonly packedHashes: readonly string[];
  readonly given: readonly string[];
  /** Whether the rows with these times surely belong to this lab. */
  readonly namesLab: boolean;
  /** Whether Canvas says that it isn't late. */
  readonly isPunctual: boolean;
  /** Of the files that aren't starter code. */
  readonly ownPaths: readonly string[];
  readonly isStarterCode: boolean;
}
