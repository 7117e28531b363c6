// The published types declare noVNC's module under its former path.

/// <reference types="novnc__novnc" />

declare module '@novnc/novnc' {
  export {default} from '@novnc/novnc/lib/rfb';
}
