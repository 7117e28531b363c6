// Re-exports what we use of mysql2. A bundled CommonJS package loses its named exports when imported dynamically.

export {createConnection} from 'mysql2';
