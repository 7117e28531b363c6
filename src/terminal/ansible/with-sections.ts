// Writes imported settings into the text of a configuration file, and keeps its comments.

import {isMap, isScalar, parseDocument, visit} from 'yaml';
import {isRecord} from '../../base/core/json.ts';

export function withSections(example: string, sections: Readonly<Record<string, object>>): string {
  const document = parseDocument(example);
  for (const [section, settings] of Object.entries(sections))
    for (const [key, value] of Object.entries(settings)) {
      // The example's other keys of a subsection, such as storage.gluster, stay.
      if (section !== 'nodes' && isRecord(value) && document.hasIn([section, key])) {
        for (const [inner, setting] of Object.entries(value)) document.setIn([section, key, inner], setting);
        continue;
      }
      const node = document.createNode(value, {aliasDuplicateObjects: false});
      visit(node, {
        Scalar(_key, scalar): void {
          // A dollar sign would start a variable.
          if (typeof scalar.value === 'string') scalar.value = scalar.value.replaceAll('$', () => '$$');
        },
        Seq(_key, list): void {
          list.flow = !list.items.some(isMap);
        },
      });
      document.setIn([section, key], isScalar(node) ? node.value : node);
    }
  return document.toString({lineWidth: 0, flowCollectionPadding: false});
}
