// web/bundle.mjs resolves `catalogs:FOLDER` to the folder's catalogs, by language code.
declare module 'catalogs:*' {
    const catalogs: Record<string, Record<string, string>>;
    export default catalogs;
}
