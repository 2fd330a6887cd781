/** Vite builds the script as a worker's, and the import gives its address. */
declare module "*.ts?worker&url" {
    const url: string;
    export default url;
}
