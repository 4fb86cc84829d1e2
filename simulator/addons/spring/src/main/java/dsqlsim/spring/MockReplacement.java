package dsqlsim.spring;

import static com.google.common.base.Preconditions.checkState;

import java.lang.reflect.Field;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.aop.scope.ScopedProxyUtils;
import org.springframework.beans.factory.config.DependencyDescriptor;
import org.springframework.beans.factory.support.DefaultListableBeanFactory;
import org.springframework.beans.factory.support.RootBeanDefinition;
import org.springframework.context.support.GenericApplicationContext;
import org.springframework.core.ResolvableType;

/**
 * A mock that replaces one bean, which it selects as Spring's test context does. Spring neither injects into it nor wraps it in a proxy.
 *
 * @param name the name that {@code @MockitoBean} gives, or the empty string
 * @param field the field that holds the mock, or null if the annotation is on the class
 */
record MockReplacement(
        ResolvableType genericType, String name, @Nullable Field field, Object mock) implements BeanReplacement {
    @Override
    public Class<?> type() {
        return genericType.toClass();
    }

    @Override
    public void applyTo(GenericApplicationContext context) {
        context.addBeanFactoryPostProcessor(beans -> replace(context.getDefaultListableBeanFactory()));
    }

    /** The bean keeps its definition, and with it its qualifiers. */
    private void replace(DefaultListableBeanFactory beans) {
        String replaced = name.isEmpty() ? select(beans) : beans.canonicalName(name);
        if (!beans.containsBeanDefinition(replaced)) {
            RootBeanDefinition definition = new RootBeanDefinition(type());
            definition.setTargetType(genericType);
            definition.setQualifiedElement(field);
            beans.registerBeanDefinition(replaced, definition);
        }
        beans.destroySingleton(replaced);
        beans.registerSingleton(replaced, mock);
    }

    /** Selects by type and qualifiers, then the primary bean, and then by the field's name. Without a candidate, it returns a new name. */
    private String select(DefaultListableBeanFactory beans) {
        List<String> candidates = Stream.of(beans.getBeanNamesForType(genericType, true, false))
                .filter(each -> !ScopedProxyUtils.isScopedTarget(each))
                .filter(each -> field == null || beans.isAutowireCandidate(each, new DependencyDescriptor(field, true)))
                .toList();
        if (candidates.size() <= 1) {
            return candidates.isEmpty() ? "dsqlsim " + (field == null ? genericType : field) : candidates.get(0);
        }
        List<String> primary = candidates.stream()
                .filter(each -> beans.containsBeanDefinition(each)
                        && beans.getBeanDefinition(each).isPrimary())
                .toList();
        if (primary.size() == 1) {
            return primary.get(0);
        }
        checkState(
                field != null && candidates.contains(field.getName()),
                "@MockitoBean matches several beans of type %s: %s. Name one in the annotation.",
                genericType,
                candidates);
        return field.getName();
    }
}
