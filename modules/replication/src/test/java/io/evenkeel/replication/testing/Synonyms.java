package io.evenkeel.replication.testing;

/** The settings of an index whose field {@code name} is searched with synonyms. */
public final class Synonyms {

    public static final String PATH = "analysis.filter.synonyms.synonyms_path";

    private Synonyms() {}

    /** @param rule such as {@code tv, television} */
    public static String inline(String rule) {
        return "{'analysis.filter.synonyms.synonyms': ['" + rule + "'], '" + PATH + "': null}";
    }

    public static String fromFile(String path) {
        return "{'analysis.filter.synonyms.synonyms': null, '" + PATH + "': '" + path + "'}";
    }

    /** The settings and the mapping of an index or a template, with {@link #inline} or {@link #fromFile}. */
    public static String definition(String synonyms) {
        return """
                {'settings': {'number_of_replicas': 0, 'analysis.filter.synonyms.type': 'synonym',
                  'analysis.analyzer.search': {'tokenizer': 'standard', 'filter': ['synonyms']}, %s},
                 'mappings': {'properties': {'name': {'type': 'text', 'analyzer': 'standard', 'search_analyzer': 'search'}}}}"""
                .formatted(synonyms.replaceAll("^\\{|}$|, '[\\w.]+': null|'[\\w.]+': null, ", ""));
    }
}
