// Loads one page of a directory, keeping the previous page visible in the meantime.

import {useEffect, useRef} from 'react';
import type {FolderView, Listing} from '../../shared/api/files.ts';
import {listFolder} from '../../shared/api/files.ts';
import type {Resource} from '../../shared/resource/use-resource.ts';
import {useResource} from '../../shared/resource/use-resource.ts';

/** The calling component must stay on one directory for its lifetime. */
export function useFolder(view: FolderView): Resource<Listing> {
  const resource = useResource(listFolder(view));
  const last = useRef<Listing | null>(null);
  useEffect(() => {
    if (resource.value !== null) last.current = resource.value;
  }, [resource.value]);
  return resource.value === null && resource.failure === null ? {...resource, value: last.current} : resource;
}
