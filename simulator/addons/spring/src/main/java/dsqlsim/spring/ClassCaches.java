package dsqlsim.spring;

import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.springframework.aop.Pointcut;
import org.springframework.aop.PointcutAdvisor;
import org.springframework.aop.support.AopUtils;
import org.springframework.aop.support.ComposablePointcut;
import org.springframework.aop.support.StaticMethodMatcherPointcut;
import org.springframework.beans.factory.annotation.AnnotatedBeanDefinition;
import org.springframework.beans.factory.config.BeanDefinition;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.boot.SpringApplication;
import org.springframework.context.ApplicationContextInitializer;
import org.springframework.context.annotation.AnnotationConfigApplicationContext;
import org.springframework.context.support.GenericApplicationContext;
import org.springframework.core.io.Resource;
import org.springframework.core.type.classreading.CachingMetadataReaderFactory;
import org.springframework.core.type.classreading.MetadataReader;
import org.springframework.core.type.classreading.MetadataReaderFactory;

/**
 * Keeps what Spring has learned about classes for the next context. Spring discards it after a start, only to save memory. It depends on
 * nothing but class files, so no bean, property or result of a condition passes from one run to another.
 */
final class ClassCaches {
    /** Spring Boot reads class files through the bean of this name, and defines its own only if there is none. */
    private static final String READERS_BEAN =
            "org.springframework.boot.autoconfigure.internalCachingMetadataReaderFactory";

    private static final Map<Resource, MetadataReader> CLASS_FILES =
            new ConcurrentHashMap<>(); // Looked up, never iterated.

    /** The bean from which each advisor takes the attributes of methods. Looked up, never iterated. */
    private static final Map<String, String> ATTRIBUTE_SOURCES = Map.of(
            "org.springframework.transaction.config.internalTransactionAdvisor", "transactionAttributeSource",
            "org.springframework.cache.config.internalCacheAdvisor", "cacheOperationSource");

    /** Whether an advisor applies to a class, by the advisor's name and the class. */
    private static final Map<List<Object>, Boolean> ADVISED = new ConcurrentHashMap<>(); // Looked up, never iterated.

    /** A context without a servlet context. */
    static class PlainContext extends AnnotationConfigApplicationContext {
        @Override
        protected void resetCommonCaches() {}

        @Override
        public <T> Map<Resource, T> getResourceCache(Class<T> type) {
            return resourceCache(type, super.getResourceCache(type));
        }
    }

    /** Remembers the classes to which Spring's advisors for transactions and caches apply. Spring inspects each method of each bean. */
    private record AdvisorShortcut(GenericApplicationContext context) implements BeanPostProcessor {
        @Override
        public Object postProcessAfterInitialization(Object bean, String name) {
            if (bean instanceof PointcutAdvisor advisor
                    && advisor.getPointcut() instanceof StaticMethodMatcherPointcut pointcut) {
                String sourceBean = ATTRIBUTE_SOURCES.get(name);
                if (sourceBean != null && isSpringsOwn(name) && isSpringsOwn(sourceBean)) {
                    Pointcut original = new ComposablePointcut(pointcut.getClassFilter(), pointcut.getMethodMatcher());
                    pointcut.setClassFilter(type -> applies(name, original, type));
                }
            }
            return bean;
        }

        private static boolean applies(String advisor, Pointcut pointcut, Class<?> type) {
            Boolean applies = ADVISED.get(List.of(advisor, type));
            if (applies == null) {
                applies = AopUtils.canApply(pointcut, type);
                ADVISED.put(List.of(advisor, type), applies);
            }
            return applies;
        }

        /** An application can replace these beans with some that read more than annotations. */
        private boolean isSpringsOwn(String name) {
            return context.containsBeanDefinition(name)
                    && context.getBeanDefinition(name) instanceof AnnotatedBeanDefinition bean
                    && (!context.getBeanFactory().containsSingleton(name)
                            || context.getBean(name).getClass().getName().startsWith("org.springframework."))
                    && bean.getMetadata()
                            .getClassName()
                            .matches("org\\.springframework\\.(cache|transaction)\\.annotation\\.Proxy\\w+");
        }
    }

    private ClassCaches() {}

    /** Returns the shared cache for class files, and the context's own for anything else. */
    @SuppressWarnings("unchecked") // T is MetadataReader.
    static <T> Map<Resource, T> resourceCache(Class<T> type, Map<Resource, T> own) {
        return type == MetadataReader.class ? (Map<Resource, T>) CLASS_FILES : own;
    }

    static void applyTo(SpringApplication application) {
        application.setListeners(application.getListeners().stream()
                .filter(each ->
                        !each.getClass().getName().equals("org.springframework.boot.ClearCachesApplicationListener"))
                .toList());
        ApplicationContextInitializer<GenericApplicationContext> readers = context -> context.registerBean(
                READERS_BEAN,
                MetadataReaderFactory.class,
                () -> new CachingMetadataReaderFactory(context),
                definition -> definition.setRole(BeanDefinition.ROLE_INFRASTRUCTURE));
        ApplicationContextInitializer<GenericApplicationContext> advisors =
                context -> context.getBeanFactory().addBeanPostProcessor(new AdvisorShortcut(context));
        application.addInitializers(readers, advisors);
    }
}
