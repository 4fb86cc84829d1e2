/**
 * The scenario writer: a YAML tree with comments, which {@link dsqlsim.yaml.internal.YamlWriter} prints. These types are not part of the
 * public API.
 */
package dsqlsim.yaml.internal;
